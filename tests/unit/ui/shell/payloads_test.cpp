#include "tests/support/open_source.h"
#include "ui/inspector/field_tree.h"
#include "ui/inspector/inspector.h"
#include "ui/models/message/open_document.h"
#include "ui/pages/topics/decode_as_dialog.h"
#include "ui/pages/topics/topic_record_panel.h"
#include "ui/pages/topics/topic_rows_view.h"
#include "ui/pages/topics/topics_page.h"
#include "ui/parts/filter_field.h"
#include "ui/selection/selection_link.h"
#include "ui/widgets/message_bar.h"
#include "ui/workspace/actions.h"
#include "ui/workspace/save_dialog.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFile>
#include <QLabel>
#include <QPointer>
#include <QPushButton>
#include <QTableView>
#include <QTcpServer>
#include <QTemporaryDir>
#include <QTest>

#include <gmock/gmock.h>

namespace brokerscope {

namespace {

class PayloadsInTheWindow : public ::testing::Test {
protected:
    static bool soon(const std::function<bool()>& condition) { return QTest::qWaitFor(condition, 30'000); }

    // In a new window with the same data folder.
    void open(const QString& path, WindowSettings settings = {}) {
        settings.dataFolder = m_folder.path();
        m_window.reset();
        m_window = std::make_unique<MainWindow>(nullptr, settings);
        m_window->show();
        openSource(*m_window, {path}, Page::Topics);
        EXPECT_TRUE(soon([this] { return rows().model().rowCount() == 60; }));
    }
    TopicRowsView& rows() { return m_window->topics().rows(); }
    bool showsValue(const char* start) {
        return soon([&] {
            return rows()
                .model()
                .index(0, TopicRowsModel::SaysColumn)
                .data()
                .toString()
                .startsWith(QLatin1String(start));
        });
    }
    template <typename Dialog>
    QPointer<Dialog> dialogOf(ActionId action) {
        m_window->findChild<Actions*>()->action(action)->trigger();
        return m_window->findChild<Dialog*>();
    }

    QTemporaryDir m_folder;
    std::unique_ptr<MainWindow> m_window;
    QString m_sample = QStringLiteral(BROKERSCOPE_SOURCE_DIR "/resources/samples/shop-orders-0");
    QString m_recording = QStringLiteral(BROKERSCOPE_SOURCE_DIR "/tests/payloads/data/orders.bsrec");
};

TEST_F(PayloadsInTheWindow, AFieldLeadsToItsBytes) {
    open(m_sample);
    Inspector& inspector = m_window->topics().detail().inspector();
    FieldTree& tree = inspector.fieldTree();
    ASSERT_TRUE(soon([&] {
        return tree.model()->index(2, 0, tree.currentIndex().siblingAtColumn(0)).data() == QStringLiteral("id");
    }));
    const ByteSpan value = inspector.link()->selection().span;
    tree.setCurrentIndex(tree.model()->index(2, 0, tree.currentIndex().siblingAtColumn(0)));
    EXPECT_EQ(tree.currentIndex().siblingAtColumn(1).data().toString(), u"1000");
    // After the value's length and the framing.
    EXPECT_EQ(inspector.link()->selection().span, (ByteSpan{value.buffer, value.offset + 6, 2}));
}

TEST_F(PayloadsInTheWindow, FiltersByFieldAndOffersAColumnsNameAsText) {
    open(m_sample);
    rows().setFilterText(QStringLiteral("value.id:1007"));
    EXPECT_TRUE(showsValue(R"({"id":1007,)"));
    rows().setFilterText(QStringLiteral("producer"));
    EXPECT_TRUE(rows().countText().contains(u"is a column's name"));
    rows().findChild<QPushButton*>()->click();
    EXPECT_EQ(rows().filter().text(), u"text~producer");
}

TEST_F(PayloadsInTheWindow, AFieldIsAppliedAsAFilterAndCompleted) {
    open(m_sample);
    Inspector& inspector = m_window->topics().detail().inspector();
    FieldTree& tree = inspector.fieldTree();
    ASSERT_TRUE(soon([&] {
        return tree.model()->index(2, 0, tree.currentIndex().siblingAtColumn(0)).data() == QStringLiteral("id");
    }));
    const NodeRef payload = NodeRef::root(inspector.document()->parts().back()->tree);
    QMenu ofFraming;
    Q_EMIT tree.menuOpening(ofFraming, payload.child(0));
    EXPECT_FALSE(ofFraming.actions().constFirst()->isEnabled());
    QMenu ofId;
    Q_EMIT tree.menuOpening(ofId, payload.child(2));
    ofId.actions().constFirst()->trigger();
    EXPECT_EQ(rows().filter().text(), u"value.id:1000");
    EXPECT_TRUE(soon([this] { return rows().model().rowCount() == 1; }));
    QTest::keyClicks(&rows().filter(), QStringLiteral(" value.i"));
    EXPECT_TRUE(rows().filter().offers().contains(u"value.id"));
}

TEST_F(PayloadsInTheWindow, AFieldIsAddedAsAColumn) {
    open(m_sample);
    Inspector& inspector = m_window->topics().detail().inspector();
    FieldTree& tree = inspector.fieldTree();
    ASSERT_TRUE(soon([&] {
        return tree.model()->index(2, 0, tree.currentIndex().siblingAtColumn(0)).data() == QStringLiteral("id");
    }));
    QMenu ofId;
    Q_EMIT tree.menuOpening(ofId, NodeRef::root(inspector.document()->parts().back()->tree).child(2));
    ofId.actions().at(1)->trigger();
    ofId.actions().at(1)->trigger();
    const TopicRowsModel& model = rows().model();
    ASSERT_EQ(model.columnCount(), TopicRowsModel::ColumnCount + 1);
    EXPECT_EQ(model.headerData(TopicRowsModel::ColumnCount, Qt::Horizontal).toString(), u"value.id");
    EXPECT_EQ(model.index(7, TopicRowsModel::ColumnCount).data().toString(), u"1007");
}

TEST_F(PayloadsInTheWindow, SchemasAreRememberedAndSaved) {
    open(m_recording);
    EXPECT_TRUE(showsValue("schema ID 1 (guess)"));
    const auto formats = dialogOf<DecodeAsDialog>(ActionId::DecodeAs);
    formats->findChild<QLineEdit*>({}, Qt::FindDirectChildrenOnly)
        ->setText(m_sample + QStringLiteral("/../_schemas-0"));
    formats->accept();
    EXPECT_TRUE(showsValue(R"({"id":1000,)"));
    open(m_recording);
    const auto saving = dialogOf<SaveDialog>(ActionId::SaveWorkspace);
    ASSERT_TRUE(soon([&] { return saving->findChild<QLabel*>()->text().startsWith(u"The file will hold"); }));
    saving->findChild<QCheckBox*>()->setChecked(true);
    saving->saveTo(m_folder.filePath(QStringLiteral("saved.bsrec")));
    ASSERT_TRUE(soon([&] { return saving.isNull(); }));
    for (const QString& saved : {m_folder.filePath(QStringLiteral("saved.bsrec")),
                                 QStringLiteral(BROKERSCOPE_SOURCE_DIR "/tests/unit/ui/shell/view-2.bsrec")}) {
        open(saved);
        EXPECT_TRUE(showsValue(R"({"id":1000,)"));
    }
}

TEST_F(PayloadsInTheWindow, AnInvalidProfileDoesNotBypassItsTunnel) {
    QTcpServer registry;
    ASSERT_TRUE(registry.listen(QHostAddress::LocalHost));
    WindowSettings settings;
    settings.profile.socks5 = QStringLiteral("127.0.0.1:port");
    settings.profile.properties = {
        {QStringLiteral("schema.registry.url"), QStringLiteral("http://127.0.0.1:%1").arg(registry.serverPort())},
        {QStringLiteral("bootstrap.servers"), QStringLiteral("127.0.0.1:%1").arg(registry.serverPort())}};
    open(m_recording, settings);
    EXPECT_TRUE(soon([this] {
        return std::ranges::any_of(m_window->topics().findChildren<QLabel*>(),
                                   [](const QLabel* label) { return label->text().contains(u"SOCKS5 proxy"); });
    }));
    EXPECT_FALSE(registry.hasPendingConnections());
}

TEST_F(PayloadsInTheWindow, FormatsOfVersion1Apply) {
    QFile file(m_folder.filePath(QStringLiteral("decoding.json")));
    ASSERT_TRUE(file.open(QIODevice::WriteOnly));
    file.write(R"({"version":1,"sources":{")" + m_sample.toUtf8() +
               R"(":{"schemas":"","topics":{"shop-orders":{"key":"auto","value":"hex"}}}}})");
    file.close();
    open(m_sample);
    EXPECT_TRUE(showsValue("\"0000000001d00f"));
}

}  // namespace

}  // namespace brokerscope
