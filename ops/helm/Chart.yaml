apiVersion: v2
name: psephos
description: One institution's node of a psephos voting network
version: 0.12.0
# ReadWriteOncePod is stable since 1.29.
kubeVersion: '>=1.29.0-0'
