/** What a WAR needs on a server that does not inject its configuration. */
@NullMarked
package io.supervised.tck.modules.setting;

import org.jspecify.annotations.NullMarked;
