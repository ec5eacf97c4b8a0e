package io.moorage.wire.scheduler;

import static io.moorage.wire.Message.newMessage;

import io.moorage.api.OfferConstraints;
import io.moorage.wire.Message;
import io.moorage.wire.WireException;

/** The constraints of one role; none of ours are without a message of theirs. */
final class ConstraintMessages {
    private ConstraintMessages() {}

    static OfferConstraints read(Message role) throws WireException {
        if (role.messages("groups").isEmpty()) {
            throw new WireException("The offer constraints of a role must have at least one group.");
        }
        return new OfferConstraints(role.messages("groups").stream()
                .map(group -> new OfferConstraints.Group(group.messages("attribute_constraints").stream()
                        .map(ConstraintMessages::constraint)
                        .toList()))
                .toList());
    }

    private static OfferConstraints.Constraint constraint(Message constraint) {
        return new OfferConstraints.Constraint(
                selector(constraint.message("selector").orElseThrow()),
                predicate(constraint.message("predicate").orElseThrow()));
    }

    private static OfferConstraints.Selector selector(Message selector) {
        var name = selector.text("attribute_name");
        return name.isPresent()
                ? new OfferConstraints.Attribute(name.get())
                : switch (selector.text("pseudoattribute_type").orElse("UNKNOWN")) {
                    case "HOSTNAME" -> new OfferConstraints.Hostname();
                    case "REGION" -> new OfferConstraints.Region();
                    case "ZONE" -> new OfferConstraints.Zone();
                    default ->
                        throw new IllegalArgumentException(
                                "An offer constraint must select an attribute, HOSTNAME, REGION or ZONE.");
                };
    }

    private static OfferConstraints.Predicate predicate(Message predicate) {
        if (predicate.has("exists")) {
            return new OfferConstraints.Exists();
        } else if (predicate.has("not_exists")) {
            return new OfferConstraints.NotExists();
        } else if (predicate.has("text_equals")) {
            return new OfferConstraints.TextEquals(inner(predicate, "text_equals", "value"));
        } else if (predicate.has("text_not_equals")) {
            return new OfferConstraints.TextNotEquals(inner(predicate, "text_not_equals", "value"));
        } else if (predicate.has("text_matches")) {
            return new OfferConstraints.TextMatches(inner(predicate, "text_matches", "regex"));
        } else if (predicate.has("text_not_matches")) {
            return new OfferConstraints.TextNotMatches(inner(predicate, "text_not_matches", "regex"));
        }
        throw new IllegalArgumentException("An offer constraint must have a predicate.");
    }

    private static String inner(Message predicate, String name, String field) {
        return predicate.message(name).flatMap(found -> found.text(field)).orElseThrow();
    }

    static Message write(OfferConstraints constraints) {
        return newMessage("scheduler.OfferConstraints.RoleConstraints")
                .set(
                        "groups",
                        constraints.groups().stream()
                                .map(ConstraintMessages::group)
                                .toList())
                .build();
    }

    private static Message group(OfferConstraints.Group group) {
        return newMessage("scheduler.OfferConstraints.RoleConstraints.Group")
                .set(
                        "attribute_constraints",
                        group.constraints().stream()
                                .map(constraint -> newMessage("scheduler.AttributeConstraint")
                                        .set("selector", message(constraint.selector()))
                                        .set("predicate", message(constraint.predicate()))
                                        .build())
                                .toList())
                .build();
    }

    private static Message message(OfferConstraints.Selector selector) {
        var message = newMessage("scheduler.AttributeConstraint.Selector");
        return switch (selector) {
            case OfferConstraints.Attribute attribute ->
                message.set("attribute_name", attribute.name()).build();
            case OfferConstraints.Hostname hostname ->
                message.set("pseudoattribute_type", "HOSTNAME").build();
            case OfferConstraints.Region region ->
                message.set("pseudoattribute_type", "REGION").build();
            case OfferConstraints.Zone zone ->
                message.set("pseudoattribute_type", "ZONE").build();
        };
    }

    private static Message message(OfferConstraints.Predicate predicate) {
        return switch (predicate) {
            case OfferConstraints.Exists exists -> predicate("exists", "Exists", "", "");
            case OfferConstraints.NotExists absent -> predicate("not_exists", "NotExists", "", "");
            case OfferConstraints.TextEquals equals -> predicate("text_equals", "TextEquals", "value", equals.value());
            case OfferConstraints.TextNotEquals other ->
                predicate("text_not_equals", "TextNotEquals", "value", other.value());
            case OfferConstraints.TextMatches matches ->
                predicate("text_matches", "TextMatches", "regex", matches.regex());
            case OfferConstraints.TextNotMatches other ->
                predicate("text_not_matches", "TextNotMatches", "regex", other.regex());
        };
    }

    private static Message predicate(String member, String type, String field, String text) {
        var inner = newMessage("scheduler.AttributeConstraint.Predicate." + type);
        if (!field.isEmpty()) {
            inner.set(field, text);
        }
        return newMessage("scheduler.AttributeConstraint.Predicate")
                .set(member, inner.build())
                .build();
    }
}
