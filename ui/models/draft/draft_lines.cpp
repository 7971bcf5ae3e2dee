#include "ui/models/draft/draft_lines.h"

#include "ui/models/draft/batch_form.h"
#include "ui/models/draft/draft_text.h"

#include <QCoreApplication>

#include <algorithm>

namespace brokerscope {
namespace {

struct DraftLineWords {
    Q_DECLARE_TR_FUNCTIONS(DraftLines)
};

// The text before the first tab is the key.
DraftValue keyAndValueOfLine(const StructSpec& spec, const QString& line) {
    auto made = std::make_unique<DraftStruct>(makeStruct(spec));
    const qsizetype tab = line.indexOf(u'\t');
    const auto set = [&](std::string_view name, const QString& text) {
        setDraftField(*made, name, *draftValueFrom(*spec.find(name), text.toUtf8()));
    };
    if (tab >= 0) {
        set("key", line.left(tab));
    }
    set("value", line.mid(tab + 1));
    return made;
}

Result<DraftValue> structureOfLine(const StructSpec& spec, int version, const QString& line) {
    std::vector<const FieldSpec*> fields;
    for (const FieldSpec& field : spec.fields) {
        if (field.versions.contains(version) && !field.isArray && field.type != FieldType::Struct) {
            fields.push_back(&field);
        }
    }
    const QStringList cells = line.split(u'\t');
    if (&spec == &recordFormSpec() || &spec == &recordHeaderSpec()) {
        return keyAndValueOfLine(spec, line);
    }
    if (cells.size() > std::ssize(fields)) {
        return failure(
            MessageId::Other,
            {DraftLineWords::tr("%1 values for %2 fields").arg(cells.size()).arg(fields.size()).toStdString()});
    }
    const auto text = std::ranges::find(fields, FieldType::String, &FieldSpec::type);
    auto field = cells.size() == 1 && text != fields.end() ? text : fields.begin();
    auto made = std::make_unique<DraftStruct>(makeStruct(spec));
    for (const QString& cell : cells) {
        auto value = draftValueFrom(**field, cell);
        if (!value) {
            return value;
        }
        made->fields[(*field++)->index] = std::move(*value);
    }
    return DraftValue(std::move(made));
}

}  // namespace

Result<std::vector<DraftValue>> elementsOfLines(const FieldSpec& array, int version, const QString& text) {
    std::vector<DraftValue> elements;
    const QStringList lines = QString(text).remove(u'\r').split(u'\n');
    for (qsizetype i = 0; i < lines.size(); ++i) {
        if (lines[i].isEmpty()) {
            continue;
        }
        auto element = array.structure != nullptr ? structureOfLine(*array.structure, version, lines[i])
                                                  : draftValueFrom(array, lines[i]);
        if (!element) {
            return failure(MessageId::Other,
                           {DraftLineWords::tr("line %1: ").arg(i + 1).toStdString() + element.error().text()});
        }
        elements.push_back(std::move(*element));
    }
    return elements;
}

}  // namespace brokerscope
