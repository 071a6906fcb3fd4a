<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.github.multipaxos</groupId>
    <artifactId>paxos-parent</artifactId>
    <version>0.1.0</version>
  </parent>

  <artifactId>paxos-integration-modules</artifactId>
  <packaging>pom</packaging>
  <name>Multi-Paxos integration</name>
  <description>Lists the modules of this folder. It is nobody's parent, and is not published.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
  </properties>

  <modules>
    <module>paxos-operations</module>
    <module>paxos-cli</module>
    <module>paxos-server</module>
    <module>paxos-spring-boot-starter</module>
    <module>paxos-bom</module>
  </modules>
</project>
