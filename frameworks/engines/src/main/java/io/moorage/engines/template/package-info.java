/** The bundled templates, and the supervisor that runs a component's hooks in its task. */
@NullMarked
package io.moorage.engines.template;

import org.jspecify.annotations.NullMarked;
