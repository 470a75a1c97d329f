<?xml version="1.0" encoding="UTF-8"?>
<archetype-descriptor xmlns="http://maven.apache.org/plugins/maven-archetype-plugin/archetype-descriptor/1.1.0" name="supervised-archetype">
  <requiredProperties>
    <!-- Maven omits a resource that is named .gitignore, so the template gets that name from a property. -->
    <requiredProperty key="ignore">
      <defaultValue>.gitignore</defaultValue>
    </requiredProperty>
  </requiredProperties>
  <!-- Without includes, the plugin takes each directory for a file too, and warns about it. -->
  <fileSets>
    <fileSet filtered="true" packaged="true" encoding="UTF-8">
      <directory>src/main/java</directory>
      <includes>
        <include>**/*.*</include>
      </includes>
    </fileSet>
    <fileSet filtered="true" packaged="true" encoding="UTF-8">
      <directory>src/test/java</directory>
      <includes>
        <include>**/*.*</include>
      </includes>
    </fileSet>
    <fileSet filtered="true" encoding="UTF-8">
      <directory>src/main/resources</directory>
      <includes>
        <include>**/*.*</include>
      </includes>
    </fileSet>
    <fileSet>
      <directory>server</directory>
      <includes>
        <include>**/*.*</include>
      </includes>
    </fileSet>
    <fileSet filtered="true" encoding="UTF-8">
      <directory />
      <includes>
        <include>README.md</include>
        <include>__ignore__</include>
      </includes>
    </fileSet>
  </fileSets>
</archetype-descriptor>
