brokerscope_ui_library(FOLDER ui/pages LINKS core_conversations core_proxy ui_workspace PRIVATE_LINKS Qt6::Svg)
