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

  <artifactId>paxos-services-modules</artifactId>
  <packaging>pom</packaging>
  <name>Multi-Paxos services</name>
  <description>Lists the modules of this folder. It is nobody's parent, and is not published.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
  </properties>

  <modules>
    <module>paxos-codec</module>
    <module>paxos-host</module>
    <module>paxos-client</module>
    <module>paxos-replica</module>
    <module>paxos-tables-rocksdb</module>
    <module>paxos-coordination</module>
    <module>paxos-commit</module>
  </modules>
</project>
