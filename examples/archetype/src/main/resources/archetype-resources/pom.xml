<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>${groupId}</groupId>
  <artifactId>${artifactId}</artifactId>
  <version>${version}</version>
  <packaging>war</packaging>

  <properties>
    <supervised.version>{{project.version}}</supervised.version>
    <maven.compiler.release>25</maven.compiler.release>
    <maven.compiler.parameters>true</maven.compiler.parameters>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>

    <!-- The local server: "mvn exec:exec -Dnode=2" starts node 2 on port 8082. -->
    <node>1</node>
    <port>808${node}</port>
    <payara.version>7.2026.12</payara.version>
    <store.options>-Dsupervised.store.path=supervised-data</store.options>
    <server.options>--prebootcommandfile server/loopback.asadmin</server.options>
    <database />
    <!-- In a used directory, Payara would first deploy the WAR of its previous run. -->
    <server.directory>target/server/node-${node}-${maven.build.timestamp}</server.directory>
    <maven.build.timestamp.format>yyyyMMdd-HHmmss</maven.build.timestamp.format>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.supervised</groupId>
        <artifactId>supervised-bom</artifactId>
        <version>${supervised.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>io.supervised</groupId>
      <artifactId>supervised-cdi-extension</artifactId>
    </dependency>

    <dependency>
      <groupId>jakarta.platform</groupId>
      <artifactId>jakarta.jakartaee-web-api</artifactId>
      <version>10.0.0</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.eclipse.microprofile.config</groupId>
      <artifactId>microprofile-config-api</artifactId>
      <version>{{microprofile-config-api.version}}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <!-- Infinispan would bring it into the WAR -->
      <groupId>jakarta.transaction</groupId>
      <artifactId>jakarta.transaction-api</artifactId>
      <version>2.0.1</version>
      <scope>provided</scope>
    </dependency>

    <dependency>
      <groupId>io.supervised</groupId>
      <artifactId>supervised-junit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>{{junit.version}}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>${artifactId}</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <argLine>-XX:TieredStopAtLevel=1</argLine>
          <!-- the nodes' logs go to target/surefire-reports -->
          <redirectTestOutputToFile>true</redirectTestOutputToFile>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-war-plugin</artifactId>
        <version>3.5.1</version>
      </plugin>
      <plugin>
        <!-- "mvn verify" fetches the server and the JDBC driver; neither is part of the WAR -->
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>fish.payara.extras</groupId>
                  <artifactId>payara-micro</artifactId>
                  <version>${payara.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.postgresql</groupId>
                  <artifactId>postgresql</artifactId>
                  <version>{{postgresql.version}}</version>
                  <destFileName>postgresql.jar</destFileName>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/server</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.8.1</version>
        <configuration>
          <executable>${java.home}/bin/java</executable>
          <commandlineArgs>
            -Xmx512m -XX:TieredStopAtLevel=1 "-Djava.io.tmpdir=${project.build.directory}/server"
            -Dpayaramicro.rootDir=${server.directory} -Dsupervised.node.name=node-${node} ${store.options}
            -jar target/server/payara-micro-${payara.version}.jar --name ${artifactId}-node-${node} --port ${port}
            --nohazelcast --disablephonehome --logproperties server/logging.properties ${server.options}
            --deploy target/${artifactId}.war --contextroot /
          </commandlineArgs>
          <!-- Ctrl-C, kill -9 and kill are no failures of the build -->
          <successCodes>0,130,137,143</successCodes>
          <environmentVariables>
            <DB_URL>${database}</DB_URL>
          </environmentVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- -Ddatabase=jdbc:postgresql://... replaces the directory supervised-data with PostgreSQL -->
    <profile>
      <id>postgresql</id>
      <activation>
        <property>
          <name>database</name>
        </property>
      </activation>
      <properties>
        <!-- Nodes that find each other through a database need an address each. -->
        <store.options>-Dsupervised.data-source=jdbc/app -Dsupervised.transport.bind-address=127.0.0.${node}</store.options>
        <server.options>--prebootcommandfile server/loopback.asadmin --addlibs target/server/postgresql.jar --postbootcommandfile server/postgresql.asadmin</server.options>
      </properties>
    </profile>
  </profiles>
</project>
