<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.github.multipaxos</groupId>
    <artifactId>paxos-parent</artifactId>
    <version>0.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>paxos-tables-rocksdb</artifactId>
  <name>Multi-Paxos tables on disk</name>
  <description>Keeps the tables of a replica in RocksDB, for a state that is larger than the heap.</description>

  <properties>
    <tests.full.compiler>-XX:+TieredCompilation</tests.full.compiler>
    <!-- Only -Pfull repeats the tests of whole replicas. -->
    <repeated.tests>none</repeated.tests>
    <!-- Only -Pfull repeats these slow tests of a store. The first pattern is Surefire's default. -->
    <surefire.excludes>**/*$*,**/ChangesInPlaceTest.java,**/IndexRowsTest.java,**/KeyRowsTest.java</surefire.excludes>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-replica</artifactId>
    </dependency>
    <dependency>
      <groupId>org.rocksdb</groupId>
      <artifactId>rocksdbjni</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-coordination</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava-testlib</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <!-- The table tests of paxos-replica run again here, where their stores are on disk. -->
            <id>default-testCompile</id>
            <configuration>
              <compileSourceRoots>
                <root>${project.basedir}/src/test/java</root>
                <root>${project.basedir}/../paxos-replica/src/test/java</root>
              </compileSourceRoots>
              <testIncludes>
                <include>**/table/rocksdb/*.java</include>
                <include>**/table/store/*.java</include>
                <include>${repeated.tests}</include>
              </testIncludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>full</id>
      <properties>
        <!-- TimerTurnsTest fires millions of timers in virtual time, in which a disk costs nothing. -->
        <repeated.tests>%regex[.*replica.(Bounded|Deep|Disputed|Erased|FullState|Idempotency|Indexed|Large|Migration|Outbox|Replay|Table|Timed|TimerBounds|TimerJobs|Transactions|Typed)\w*Test.java]</repeated.tests>
        <surefire.excludes>**/*$*</surefire.excludes>
      </properties>
    </profile>
  </profiles>
</project>
