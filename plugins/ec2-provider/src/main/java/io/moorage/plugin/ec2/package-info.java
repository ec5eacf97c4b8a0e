/** The node provider for Amazon EC2. Start at {@link io.moorage.plugin.ec2.Ec2Provider}. */
@NullMarked
package io.moorage.plugin.ec2;

import org.jspecify.annotations.NullMarked;
