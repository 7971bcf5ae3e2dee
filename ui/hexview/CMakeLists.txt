brokerscope_ui_library(FOLDER ui/hexview LINKS core_base ui_style ui_widgets)
