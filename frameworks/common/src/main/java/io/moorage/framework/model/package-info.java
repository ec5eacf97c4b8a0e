/** Values that the definitions, engines and routes of the bundled frameworks share. */
@NullMarked
package io.moorage.framework.model;

import org.jspecify.annotations.NullMarked;
