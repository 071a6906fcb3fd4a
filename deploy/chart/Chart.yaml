apiVersion: v2
name: multipaxos
description: A Multi-Paxos cluster that keeps its own members
version: 0.1.0
kubeVersion: ">=1.27.0-0"
