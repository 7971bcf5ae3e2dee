# libyaml as brokerscope::yaml. Only Brokerscope::live needs it.
brokerscope_find(yaml yaml.h yaml REQUIRED)
if(BROKERSCOPE_yaml_LIBRARY MATCHES "\\.a$" AND NOT BROKERSCOPE_yaml_LIBRARY MATCHES "\\.dll\\.a$")
  target_compile_definitions(brokerscope::yaml INTERFACE YAML_DECLARE_STATIC)
endif()
