@NullMarked
package io.moorage.master.login;

import org.jspecify.annotations.NullMarked;
