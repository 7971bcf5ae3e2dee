#include "ui/pages/reference/layout_sections.h"

#include "core/schema/definition_choice.h"
#include "ui/pages/reference/layout_tree_model.h"

namespace brokerscope {
namespace {

void addLayoutSection(std::vector<LayoutSection>& sections, const QString& title,
                      const Result<std::shared_ptr<const MessageLayout>>& layout, const QString& facts) {
    if (layout) {
        const QString version = QStringLiteral("v%1").arg((*layout)->version);
        sections.push_back({.title = title,
                            .facts = facts.isEmpty() ? version : version + QStringLiteral(" · ") + facts,
                            .layout = *layout});
    }
}

}  // namespace

std::vector<LayoutSection> layoutSections(const SchemaRegistry& registry, const std::vector<std::string>& definitions,
                                          int version, const SchemaChoice& choice) {
    std::vector<LayoutSection> sections;
    for (const std::string& definition : definitions) {
        const auto layout = registry.layout(definition, version, choice);
        if (!layout) {
            continue;
        }
        const MessageType type = (*layout)->spec->type;
        const int header = headerVersionOf(registry, choice, **layout).value_or(-1);
        if (header >= 0 && type == MessageType::Request) {
            addLayoutSection(sections, LayoutTreeModel::tr("Request header"), registry.requestHeader(header), {});
        } else if (header >= 0) {
            addLayoutSection(sections, LayoutTreeModel::tr("Response header"), registry.responseHeader(header), {});
        }
        QString title = QString::fromStdString(definition);
        if (type == MessageType::Request) {
            title = LayoutTreeModel::tr("Request");
        } else if (type == MessageType::Response) {
            title = LayoutTreeModel::tr("Response");
        }
        addLayoutSection(sections, title, layout, (*layout)->flexible ? LayoutTreeModel::tr("flexible") : QString());
    }
    return sections;
}

}  // namespace brokerscope
