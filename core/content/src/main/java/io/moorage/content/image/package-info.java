/** Container images as verified parts of a bundle. The CLI and agents both read and upload them. */
@NullMarked
package io.moorage.content.image;

import org.jspecify.annotations.NullMarked;
