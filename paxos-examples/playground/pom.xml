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

  <artifactId>paxos-playground</artifactId>
  <name>Multi-Paxos playground</name>
  <description>A page that runs the protocol in a browser, step by step.</description>

  <properties>
    <!-- A folder of static files; nobody depends on it. -->
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <page>${project.build.directory}/playground</page>
    <tests.full.compiler>-XX:+TieredCompilation</tests.full.compiler>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-testkit</artifactId>
    </dependency>
    <!-- The class library of browsers, and the annotation of exported functions. -->
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-classlib</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-jso</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.mozilla</groupId>
      <artifactId>rhino</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>page</id>
            <phase>${playground.phase}</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${page}</outputDirectory>
              <resources>
                <resource>
                  <directory>src/main/web</directory>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <playground.page>${page}</playground.page>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <playground.page>${page}</playground.page>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>lessons</id>
            <phase>${playground.phase}</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>-classpath</argument>
                <classpath />
                <argument>io.github.multipaxos.playground.LessonsFile</argument>
                <argument>${project.basedir}/../../testing/paxos-testkit/src/test/resources/scenarios/lessons</argument>
                <argument>${page}/lessons.js</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.teavm</groupId>
        <artifactId>teavm-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>protocol</id>
            <phase>${playground.phase}</phase>
            <goals>
              <goal>compile</goal>
            </goals>
            <configuration>
              <mainClass>io.github.multipaxos.playground.Playground</mainClass>
              <targetDirectory>${page}</targetDirectory>
              <targetFileName>paxos.js</targetFileName>
              <targetType>JAVASCRIPT</targetType>
              <jsModuleType>UMD</jsModuleType>
              <optimizationLevel>ADVANCED</optimizationLevel>
              <stopOnErrors>true</stopOnErrors>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Adds to the parent's profile of this name: the last goal says where the page is. -->
      <id>playground</id>
      <properties>
        <!-- The documented place of the page, which bookmarks and scripts know. -->
        <page>${maven.multiModuleProjectDirectory}/paxos-examples/playground/target/playground</page>
      </properties>
      <dependencies>
        <dependency>
          <!-- Puts this module after the library's last, so that nothing is built beside it. -->
          <groupId>io.github.multipaxos</groupId>
          <artifactId>paxos-spring-boot-starter</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>address</id>
                <phase>package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${java.home}/bin/java</executable>
                  <arguments>
                    <argument>-classpath</argument>
                    <classpath />
                    <argument>io.github.multipaxos.playground.PageAddress</argument>
                    <argument>${page}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
