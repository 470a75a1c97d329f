<?xml version="1.0" encoding="UTF-8"?>
<beans xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0" bean-discovery-mode="annotated">
  <scan>
    <!-- A node refuses these workflows, so only their own tests deploy them. -->
    <exclude name="io.supervised.workflow.TrapsTest$Forking"/>
    <exclude name="io.supervised.workflow.HandlersAtDeploymentTest$Refused"/>
  </scan>
</beans>
