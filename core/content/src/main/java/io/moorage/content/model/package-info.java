/** Lists and reads the files of models on a Hugging Face hub, an S3 server or a web server, for clients and agents. */
@NullMarked
package io.moorage.content.model;

import org.jspecify.annotations.NullMarked;
