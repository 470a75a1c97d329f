package io.supervised.lock;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.supervised.engine.testing.MessageTextRule;
import io.supervised.engine.testing.WaitRule;

/** Checks the two libraries, which both are on this module's class path. */
@AnalyzeClasses(
    packages = {"io.supervised.lock", "io.supervised.junit"},
    importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  @ArchTest
  static final ArchRule no_wait_runs_other_tasks = WaitRule.NO_WAIT_RUNS_OTHER_TASKS;

  @ArchTest
  static final ArchRule no_message_text_decides = MessageTextRule.NO_MESSAGE_TEXT_DECIDES;
}
