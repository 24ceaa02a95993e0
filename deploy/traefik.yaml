# Traefik in front of Quorum, for its file provider. Change the name and the certificate, and give Quorum
# QUORUM_TRUSTED_PROXIES=127.0.0.1/32.
#
# It expects the entry point `websecure`. Traefik replaces any X-Forwarded-For that a client sends, unless that entry point trusts the client.
http:
  routers:
    quorum:
      rule: Host(`quorum.example.org`)
      entryPoints: [websecure]
      service: quorum
      # With a certificate resolver, name it here (`certResolver: NAME`) and remove the certificate below.
      tls: {}
  services:
    quorum:
      loadBalancer:
        servers:
          - url: http://127.0.0.1:3000
        healthCheck:
          path: /readyz
          interval: 2s

tls:
  certificates:
    - certFile: /etc/letsencrypt/live/quorum.example.org/fullchain.pem
      keyFile: /etc/letsencrypt/live/quorum.example.org/privkey.pem
