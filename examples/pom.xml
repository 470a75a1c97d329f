<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.supervised</groupId>
    <artifactId>supervised-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>supervised-examples</artifactId>
  <name>Supervised: examples</name>
  <description>The quick start</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- the tests wait for nodes most of the time -->
    <forkCount>2</forkCount>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.supervised</groupId>
      <artifactId>supervised-cdi-extension</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jboss.weld.se</groupId>
      <artifactId>weld-se-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.smallrye.config</groupId>
      <artifactId>smallrye-config</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <configuration>
          <java>
            <includes>
              <include>src/**/*.java</include>
              <!-- these have no parent from which to inherit the formatter -->
              <include>order-service/src/**/*.java</include>
              <include>quarkus/src/**/*.java</include>
            </includes>
          </java>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- inactive with quick-start, which then neither builds nor downloads what only the tests need -->
      <id>tests</id>
      <activation>
        <activeByDefault>true</activeByDefault>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.supervised</groupId>
          <artifactId>supervised-impl</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.supervised</groupId>
          <artifactId>supervised-junit</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.supervised</groupId>
          <artifactId>supervised-launcher</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.junit.jupiter</groupId>
          <artifactId>junit-jupiter</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.assertj</groupId>
          <artifactId>assertj-core</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.awaitility</groupId>
          <artifactId>awaitility</artifactId>
          <scope>test</scope>
        </dependency>
        <!-- for the code of docs/tasks, in the test package hello -->
        <dependency>
          <groupId>com.cronutils</groupId>
          <artifactId>cron-utils</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>jakarta.ws.rs</groupId>
          <artifactId>jakarta.ws.rs-api</artifactId>
          <version>3.1.0</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <id>quick-start</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>quick-start</id>
                <phase>compile</phase>
                <goals>
                  <goal>java</goal>
                </goals>
                <configuration>
                  <mainClass>io.supervised.examples.quickstart.QuickStart</mainClass>
                  <systemProperties>
                    <systemProperty>
                      <key>folder</key>
                      <value>${folder}</value>
                    </systemProperty>
                    <systemProperty>
                      <key>quick-start.project</key>
                      <value>${session.executionRootDirectory}</value>
                    </systemProperty>
                    <systemProperty>
                      <key>quick-start.logs</key>
                      <value>${project.build.directory}/quick-start</value>
                    </systemProperty>
                  </systemProperties>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
