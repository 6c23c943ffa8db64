<?xml version="1.0" encoding="UTF-8"?>
<!-- The code that needs no class of RocketMQ: the launcher, the coordinator, the Jobs and the collector. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.rmq</groupId>
    <artifactId>agent</artifactId>
    <version>1</version>
  </parent>
  <artifactId>core</artifactId>
</project>
