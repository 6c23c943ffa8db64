# A patch for the Deployment argocd-repo-server: adds a container that runs the plugin.
spec:
  template:
    spec:
      containers:
      - name: rmq
        # The rmq image in your registry.
        image: registry.example/rmq:0.1.0
        # Argo CD provides this binary. It serves plugin requests by running rmq.
        command: [/var/run/argocd/argocd-cmp-server]
        securityContext:
          runAsNonRoot: true
          runAsUser: 999
          readOnlyRootFilesystem: true
          allowPrivilegeEscalation: false
          capabilities:
            drop: [ALL]
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
        - name: var-files
          mountPath: /var/run/argocd
        - name: plugins
          mountPath: /home/argocd/cmp-server/plugins
        - name: rmq-plugin
          mountPath: /home/argocd/cmp-server/config
        - name: rmq-tmp
          mountPath: /tmp
      volumes:
      - name: rmq-plugin
        configMap:
          name: rmq-plugin
      - name: rmq-tmp
        emptyDir: {}
