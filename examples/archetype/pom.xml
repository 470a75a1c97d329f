<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.supervised</groupId>
    <artifactId>supervised-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <!-- A plain jar: the packaging maven-archetype would load its plugin in every build of this project. -->
  <artifactId>supervised-archetype</artifactId>
  <name>Supervised: archetype</name>
  <description>Creates a WAR with an entity, a JAX-RS resource, a query and a test</description>

  <dependencies>
    <dependency>
      <!-- the generated project needs its jar and those below it -->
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
      <groupId>io.supervised</groupId>
      <artifactId>supervised-impl</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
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
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
        <filtering>true</filtering>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <configuration>
          <!-- the default delimiters belong to the templates -->
          <useDefaultDelimiters>false</useDefaultDelimiters>
          <delimiters>
            <delimiter>{{*}}</delimiter>
          </delimiters>
          <propertiesEncoding>UTF-8</propertiesEncoding>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <!-- after package, because the test uses the jar -->
            <id>default-test</id>
            <phase>${server-tests.phase}</phase>
            <configuration>
              <argLine>-Xmx${test.heap} ${test.jvm}</argLine>
              <systemPropertyVariables>
                <supervised.version>${project.version}</supervised.version>
                <supervised.tck.maven>${maven.home}/bin/mvn</supervised.tck.maven>
                <supervised.tck.repository>${settings.localRepository}</supervised.tck.repository>
                <supervised.tck.maven-mode>offline=${settings.offline}</supervised.tck.maven-mode>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <!-- Maven Central requires a jar of Javadoc also where there are no classes -->
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>javadoc</id>
                <goals>
                  <goal>jar</goal>
                </goals>
                <configuration>
                  <classifier>javadoc</classifier>
                  <classesDirectory>src/main/javadoc</classesDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
