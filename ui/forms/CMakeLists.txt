brokerscope_ui_library(FOLDER ui/forms LINKS core_requests ui_models ui_hexview ui_widgets ui_style)
