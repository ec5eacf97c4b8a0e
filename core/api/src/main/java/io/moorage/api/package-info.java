/** Value types shared by plugins, engines and codecs: IDs, resources, offers, tasks and task statuses. */
@NullMarked
package io.moorage.api;

import org.jspecify.annotations.NullMarked;
