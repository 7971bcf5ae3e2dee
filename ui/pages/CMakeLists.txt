brokerscope_ui_library(FOLDER ui/pages LINKS core_requests core_proxy ui_workspace PRIVATE_LINKS Qt6::Svg)
