package io.moorage.framework.state;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Marks a field of {@link StoredRecords} that is always stored, and without which a record is unreadable. */
@JacksonAnnotationsInside
@JsonInclude(JsonInclude.Include.ALWAYS)
@JsonProperty(required = true)
@Retention(RetentionPolicy.RUNTIME)
public @interface Required {}
