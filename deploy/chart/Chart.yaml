apiVersion: v2
name: quorum
description: Design documents, written and reviewed together
type: application
home: https://github.com/quorum-design/quorum
version: 0.1.0
appVersion: 0.1.0
kubeVersion: ">=1.30.0-0"
