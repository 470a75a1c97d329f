/**
 * Small, right programs that must give the same results in every later release. They lie outside the library's
 * packages, so that the deployment inspects them as it does an application.
 */
package com.example.programs;
