spring:
  config.activate.on-profile: staging
  kafka:
    bootstrap-servers: 127.0.0.1:21780
    security.protocol: SSL
---
spring:
  config.activate.on-profile: prod
  kafka:
    bootstrap-servers: 127.0.0.1:21780
    security.protocol: PLAINTEXT
