#include "ui/pages/topics/state/group_field_text.h"

#include "core/storage/consumer_offsets/consumer_protocol.h"
#include "core/text/formats/assignment_text.h"
#include "core/value/json_reader_document.h"
#include "ui/models/base/value_format.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

struct GroupFieldWording {
    Q_DECLARE_TR_FUNCTIONS(GroupField)
};

struct GroupFieldPhrase {
    std::string_view key;
    const char* text;
    const char* ifEmpty = nullptr;  // null: it is left out
};

// What a summary has, in this order.
constexpr std::array kGroupFieldPhrases{
    GroupFieldPhrase{"offset", QT_TRANSLATE_NOOP("GroupField", "offset %1")},
    GroupFieldPhrase{"commitTimestampMs", QT_TRANSLATE_NOOP("GroupField", "committed %1")},
    GroupFieldPhrase{"metadata", QT_TRANSLATE_NOOP("GroupField", "metadata %1")},
    GroupFieldPhrase{"assignedPartitions", QT_TRANSLATE_NOOP("GroupField", "has %1"),
                     QT_TRANSLATE_NOOP("GroupField", "has no partitions")},
    GroupFieldPhrase{"assigned", QT_TRANSLATE_NOOP("GroupField", "has %1"),
                     QT_TRANSLATE_NOOP("GroupField", "has no partitions")},
    GroupFieldPhrase{"pendingRevocation", QT_TRANSLATE_NOOP("GroupField", "must revoke %1")},
    GroupFieldPhrase{"memberEpoch", QT_TRANSLATE_NOOP("GroupField", "at epoch %1")},
    GroupFieldPhrase{"clientHost", QT_TRANSLATE_NOOP("GroupField", "on %1")},
    GroupFieldPhrase{"instanceId", QT_TRANSLATE_NOOP("GroupField", "instance %1")},
    GroupFieldPhrase{"subscribedTopics", QT_TRANSLATE_NOOP("GroupField", "subscribes to %1")},
    GroupFieldPhrase{"subscribedTopicNames", QT_TRANSLATE_NOOP("GroupField", "subscribes to %1")},
    GroupFieldPhrase{"subscribedTopicRegex", QT_TRANSLATE_NOOP("GroupField", "pattern %1")},
};

const JsonValue* groupFieldMember(const JsonValue::Object& object, std::string_view key) {
    const auto found = std::ranges::find(object, key, &JsonMember::name);
    return found != object.end() ? &found->value : nullptr;
}

// Writes values without JSON's punctuation. Null, and what is empty, give an empty text.
class GroupFieldWriter {
public:
    explicit GroupFieldWriter(const TopicNameOf& nameOf) : m_nameOf(nameOf) {}

    QString text(std::string_view key, const JsonValue& value) const {
        if (const auto* number = value.as<std::int64_t>()) {
            const bool isTime = key == "timestampMs" || key.ends_with("TimestampMs");
            return isTime && *number > 0 ? momentText(*number) : QString::number(*number);
        }
        if (const auto* string = value.as<std::string>()) {
            const Uuid id = key == "topicId" && m_nameOf ? Uuid::fromString(*string).value_or(Uuid()) : Uuid();
            return visibleText(QString::fromStdString(id.isZero() ? *string : m_nameOf(id).value_or(*string)));
        }
        if (const auto* elements = value.as<JsonValue::Array>()) {
            return listText(*elements);
        }
        const auto* object = value.as<JsonValue::Object>();
        return object != nullptr ? objectText(*object) : QString();
    }

    QStringList members(const JsonValue::Object& object) const {
        QStringList parts;
        for (const JsonMember& member : object) {
            if (const QString value = text(member.name, member.value); !value.isEmpty()) {
                parts.append(visibleText(QString::fromStdString(member.name)) + u' ' + value);
            }
        }
        return parts;
    }

    QStringList phrases(const JsonValue::Object& object) const {
        QStringList parts;
        for (const GroupFieldPhrase& phrase : kGroupFieldPhrases) {
            if (const QString value = memberText(object, phrase.key); !value.isEmpty()) {
                parts.append(GroupFieldWording::tr(phrase.text).arg(value));
            } else if (phrase.ifEmpty != nullptr && groupFieldMember(object, phrase.key) != nullptr) {
                parts.append(GroupFieldWording::tr(phrase.ifEmpty));
            }
        }
        return parts;
    }

private:
    QString memberText(const JsonValue::Object& object, std::string_view key) const {
        const JsonValue* value = groupFieldMember(object, key);
        return value != nullptr ? text(key, *value) : QString();
    }

    QString listText(const JsonValue::Array& elements) const {
        std::vector<std::int32_t> numbers;
        QStringList parts;
        for (const JsonValue& element : elements) {
            if (const auto* number = element.as<std::int64_t>()) {
                numbers.push_back(static_cast<std::int32_t>(*number));
            } else {
                parts.append(text({}, element));
            }
        }
        if (numbers.empty()) {
            return parts.join(u", ");
        }
        std::ranges::sort(numbers);
        return u'[' + QString::fromStdString(partitionRanges(numbers)).replace(u'-', u'–') + u']';
    }

    // The partitions of one topic or subtopology need no keys: "orders [0–2]", "standby 0 [1]".
    QString objectText(const JsonValue::Object& object) const {
        QStringList owner{memberText(object, "topicId"), memberText(object, "role"),
                          memberText(object, "subtopologyId")};
        owner.removeAll(QString());
        const QString partitions = memberText(object, "partitions");
        return owner.isEmpty() || partitions.isEmpty() ? members(object).join(u", ")
                                                       : owner.join(u' ') + u' ' + partitions;
    }

    const TopicNameOf& m_nameOf;
};

}  // namespace

StateFieldText groupFieldText(const StateFact& field, const TopicNameOf& nameOf) {
    const auto value = parseJson(withoutDecodedBase64(field.json), {});
    if (!value) {
        return {QString::fromStdString(field.json), {}};
    }
    const GroupFieldWriter writer(nameOf);
    const QString whole = writer.text(field.path.back(), *value);
    const auto* object = value->as<JsonValue::Object>();
    if (object == nullptr || whole.isEmpty()) {
        return {whole.isEmpty() ? GroupFieldWording::tr("none") : whole, whole};
    }
    const QStringList phrases = writer.phrases(*object);
    return {phrases.isEmpty() ? whole : phrases.join(u", "), writer.members(*object).join(u'\n')};
}

}  // namespace brokerscope
