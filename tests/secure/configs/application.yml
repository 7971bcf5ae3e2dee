spring:
  kafka:
    bootstrap-servers: localhost:@mtls@
    security.protocol: SSL
    ssl:
      trust-store-location: classpath:pki/truststore.jks
      trust-store-password: ${STORE_PASSWORD:store-secret}
      key-store-location: file:pki/alice.p12
      key-store-password: ${spring.kafka.ssl.trust-store-password}
