#!/bin/bash
kubectl create configmap hours --from-literal=opens=08:00 --dry-run=client -o yaml > /root/hours.yaml
