<?xml version="1.0" encoding="UTF-8"?>
<!-- "annotated": Open Liberty knows an annotation as one of beans only if the archive that defines it is scanned -->
<beans xmlns="https://jakarta.ee/xml/ns/jakartaee" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
       xsi:schemaLocation="https://jakarta.ee/xml/ns/jakartaee https://jakarta.ee/xml/ns/jakartaee/beans_3_0.xsd"
       version="3.0" bean-discovery-mode="annotated">
  <scan>
    <!-- the extension names its beans itself, and OpenWebBeans would find them a second time -->
    <exclude name="io.supervised.cdi.**"/>
    <exclude name="io.supervised.engine.**"/>
    <exclude name="io.supervised.rest.**"/>
    <exclude name="io.supervised.shaded.**"/>
    <exclude name="org.**"/>
  </scan>
</beans>
