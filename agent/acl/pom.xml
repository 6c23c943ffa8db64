<?xml version="1.0" encoding="UTF-8"?>
<!-- The ACL provider, which also runs without the agent. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.rmq</groupId>
    <artifactId>agent</artifactId>
    <version>1</version>
  </parent>
  <artifactId>acl</artifactId>

  <dependencies>
    <dependency>
      <groupId>org.apache.rocketmq</groupId>
      <artifactId>rocketmq-broker</artifactId>
      <version>${rocketmq.version}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>
