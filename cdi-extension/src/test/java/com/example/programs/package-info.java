/**
 * Small, right programs that must give the same results in every later release. They lie outside the library's
 * packages, so that the deployment inspects them as it does an application. They also run on the jars of earlier
 * releases, so they must not use the engine's classes, or a test helper that does.
 */
package com.example.programs;
