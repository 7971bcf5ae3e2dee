brokerscope_widget_test(FOLDER unit/ui/parts LINKS ui_parts)
