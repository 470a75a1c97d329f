<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.supervised</groupId>
  <artifactId>supervised-bom</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>

  <name>Supervised: BOM</name>
  <description>The versions of all Supervised artifacts, and of what an application must not bring older, to import in dependencyManagement</description>
  <inceptionYear>2026</inceptionYear>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <properties>
    <cron-utils.version>9.2.1</cron-utils.version>
    <infinispan.version>16.1.4</infinispan.version>
    <jboss-logging.version>3.6.3.Final</jboss-logging.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.supervised</groupId>
        <artifactId>supervised-api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.supervised</groupId>
        <artifactId>supervised-impl</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.supervised</groupId>
        <artifactId>supervised-cdi-extension</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.supervised</groupId>
        <artifactId>supervised-lock</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.supervised</groupId>
        <artifactId>supervised-junit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.supervised</groupId>
        <artifactId>supervised-faults</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.supervised</groupId>
        <artifactId>supervised-tck</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jboss.logging</groupId>
        <artifactId>jboss-logging</artifactId>
        <version>${jboss-logging.version}</version>
      </dependency>
      <dependency>
        <groupId>com.cronutils</groupId>
        <artifactId>cron-utils</artifactId>
        <version>${cron-utils.version}</version>
      </dependency>
      <dependency>
        <groupId>org.infinispan</groupId>
        <artifactId>infinispan-bom</artifactId>
        <version>${infinispan.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <profiles>
    <!-- here, so that the BOM is signed too -->
    <profile>
      <id>sign</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-gpg-plugin</artifactId>
            <version>3.2.8</version>
            <executions>
              <execution>
                <goals>
                  <goal>sign</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
