/** Public API for applications that use Jakarta REST (JAX-RS). */
@NullMarked
package io.supervised.rest;

import org.jspecify.annotations.NullMarked;
