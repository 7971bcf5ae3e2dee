brokerscope_ui_library(FOLDER ui/pages LINKS core_workbench core_conversations core_findings core_proxy core_identify core_text ui_forms ui_inspector ui_models ui_selection ui_hexview ui_timeline ui_charts
                       ui_widgets ui_style PRIVATE_LINKS Qt6::Svg)
