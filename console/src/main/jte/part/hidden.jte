@import dev.trimtab.console.api.Input
@param Input input
@for(var value : input.values().entrySet())<input type="hidden" name="${value.getKey()}" value="${value.getValue()}">@endfor
