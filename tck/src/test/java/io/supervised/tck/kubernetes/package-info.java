/** Validates the example manifests against a Kubernetes control plane. */
@NullMarked
package io.supervised.tck.kubernetes;

import org.jspecify.annotations.NullMarked;
